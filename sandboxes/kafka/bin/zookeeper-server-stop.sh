#!/usr/bin/env node
require('./run.cjs')('zookeeper-server-stop.sh')
