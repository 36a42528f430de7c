module grpcraft

go 1.19
