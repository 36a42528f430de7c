module miniraft

go 1.27.0
