name: braft
title: braft
