name: clickhouse-keeper
title: ClickHouse Keeper
