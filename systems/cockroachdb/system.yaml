name: cockroachdb
title: CockroachDB
