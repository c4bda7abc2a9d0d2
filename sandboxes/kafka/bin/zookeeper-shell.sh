#!/usr/bin/env node
require('./run.cjs')('zookeeper-shell.sh')
