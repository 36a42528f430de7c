module own

go 1.15
