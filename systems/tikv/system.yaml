name: tikv
title: TiKV
