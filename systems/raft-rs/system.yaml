name: raft-rs
title: a program on raft-rs
