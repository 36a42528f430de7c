name: dqlite
title: dqlite
