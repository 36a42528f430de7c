name: redpanda
title: Redpanda
