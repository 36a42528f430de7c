name: nebula
title: NebulaGraph
