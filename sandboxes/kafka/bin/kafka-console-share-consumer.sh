#!/usr/bin/env node
require('./run.cjs')('kafka-console-share-consumer.sh')
