name: rqlite
title: rqlite
