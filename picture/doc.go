// Package picture turns a report and the messages behind it into one HTML file that works offline. Its space-time diagram
// shows the failure, the connectivity between nodes, what a stress run did, and the evidence.
//
// A [Recorder] observes the events while the inputs are read, and keeps each node's process runs and roles. [Build] combines
// them with the report and the paired messages into a [Model]. [Write] embeds the model in the page, whose sources are in
// web/.
package picture
