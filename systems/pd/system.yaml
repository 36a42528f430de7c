name: pd
title: TiKV's Placement Driver
