name: vault
title: Vault
