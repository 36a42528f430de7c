name: kudu
title: Apache Kudu
