module netrpc

go 1.25
