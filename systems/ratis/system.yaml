name: ratis
title: Apache Ratis
