# run COMMAND...: runs it in the pod $node.
run() { kubectl -n "$namespace" exec "$node" ${container:+-c "$container"} -- "$@"; }

# fetch URL: what the pod serves there, through the API server; images often lack curl.
fetch() {
	rest=${1#*://*:}
	kubectl get --raw "/api/v1/namespaces/$namespace/pods/$node:${rest%%/*}/proxy/${rest#*/}"
}

nodes() { kubectl -n "$namespace" --request-timeout=10s get pods -l "$selector" -o name | sed 's#^pod/##'; }

# What Kubernetes knows of the pods: restarts, exit codes, events. The containers'
# environment and arguments stay out.
around() {
	answer p "kubectl -n $namespace get pods -o wide" within "$patience" kubectl -n "$namespace" get pods -l "$selector" -o wide
	answer '/^(Name|Namespace|Node|Start Time|Status|Events|Containers):|^ +(State|Last State|Reason|Exit Code|Started|Finished|Ready|Restart Count):|^  [a-z0-9-]+:$|^  (Type|Normal|Warning|----) /p' \
		"kubectl -n $namespace describe pods" within "$patience" kubectl -n "$namespace" describe pods -l "$selector"
}

logs() {
	log "$folder/current.log" kubectl -n "$namespace" logs "$node" ${logged:+-c "$logged"} --since "${minutes}m"
	log "$folder/previous.log" kubectl -n "$namespace" logs "$node" ${logged:+-c "$logged"} --previous
}
