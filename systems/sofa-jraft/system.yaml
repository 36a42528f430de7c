name: sofa-jraft
title: SOFAJRaft
