name: atomix
title: Atomix
