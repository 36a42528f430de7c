// Package intake detects the file format of an input and converts it to lines.
//
// [Desk.Look] inspects a file and [Desk.Take] a stream. Plain text, even if compressed with gzip, zstd, bzip2 or xz, is left
// for the caller to read directly. Everything else is converted to logs: UTF-8 lines in chronological order, each mapped to
// its line in the user's file.
//
//	bytes -> compression, archive -> encoding -> table or JSON document -> order -> lines
//
// The format is detected from the content. File names are used to identify the node.
//
// If an export has a record's time, level or node in separate cells, the record becomes a JSON object with the message
// first, which the parser understands; see [Shown]. A structured record that a log store has taken apart is put together again;
// see payload.go.
package intake
