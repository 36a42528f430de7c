name: dragonboat
title: Dragonboat
