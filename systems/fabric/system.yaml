name: fabric
title: Hyperledger Fabric
