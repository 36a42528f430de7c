name: nacos
title: Nacos
