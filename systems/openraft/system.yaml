name: openraft
title: openraft
