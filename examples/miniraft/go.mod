module miniraft

go 1.26
