name: common
title: any system
