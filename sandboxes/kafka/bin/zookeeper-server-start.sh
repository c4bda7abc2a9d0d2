#!/usr/bin/env node
require('./run.cjs')('zookeeper-server-start.sh')
