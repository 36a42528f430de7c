name: dledger
title: DLedger
