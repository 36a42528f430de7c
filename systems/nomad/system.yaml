name: nomad
title: Nomad
