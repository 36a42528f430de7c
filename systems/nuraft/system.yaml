name: nuraft
title: NuRaft
