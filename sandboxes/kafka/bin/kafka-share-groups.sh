#!/usr/bin/env node
require('./run.cjs')('kafka-share-groups.sh')
