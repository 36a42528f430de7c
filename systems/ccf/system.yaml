name: ccf
title: CCF
