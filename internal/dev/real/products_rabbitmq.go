package main

import (
	"errors"
	"fmt"
	"path"
	"strings"
)

// rabbitEnvironment is that of the service and of the operator. The package's own scripts name the
// directory in which it was installed, which the service's user may not be able to read.
var rabbitEnvironment = []string{"ERL_ROOTDIR=/mnt/cache/rabbitmq-server/lib/erlang", "ERL_INETRC=/etc/rabbitmq/inetrc", "LANG=C.UTF-8",
	"RABBITMQ_CONF_ENV_FILE=/etc/rabbitmq/rabbitmq-env.conf", "RABBITMQ_CONFIG_FILE=/etc/rabbitmq/rabbitmq.conf",
	"RABBITMQ_ADVANCED_CONFIG_FILE=/etc/rabbitmq/advanced.config", "RABBITMQ_ENABLED_PLUGINS_FILE=/etc/rabbitmq/enabled_plugins",
	"RABBITMQ_MNESIA_BASE=/var/lib/rabbitmq", "RABBITMQ_LOG_BASE=/var/lib/rabbitmq", "RABBITMQ_LOGS=-", "RABBITMQ_ERLANG_COOKIE=drill"}

func newRabbitProduct() *product {
	p := &product{title: "RabbitMQ 4.2", unit: "rabbitmq-server", programs: map[string]source{}, command: "rabbitmq-server",
		ready: "Server startup complete", port: 15672, dataDir: "/var/lib/rabbitmq", notice: 80 * sec} // net_ticktime is 60 s
	from := condaPackage{"rabbitmq-server", "4.2.5"}
	for _, file := range []string{"rabbitmq/sbin/rabbitmq-server", "rabbitmq/sbin/rabbitmqctl", "rabbitmq/sbin/rabbitmq-queues",
		"rabbitmq/sbin/rabbitmq-diagnostics", "rabbitmq/sbin/rabbitmq-env", "erlang/bin/erl", "erlang/bin/escript"} {
		p.programs[path.Base(file)] = condaFile{from, "lib/" + file}
	}
	p.api.header.Store("Authorization", "Basic Z3Vlc3Q6Z3Vlc3Q=") // guest, which a new node accepts from loopback
	p.settings = configureRabbit
	p.form = formRabbit
	p.write = func(s *Site, m *machine, key string, size int) error {
		var out struct{ Routed bool } // the response waits for the queue's confirmation
		err := s.call(m, "POST", "/api/exchanges/%2F/amq.default/publish",
			object{"routing_key": "orders", "properties": object{}, "payload": key + strings.Repeat(" ", size), "payload_encoding": "string"}, &out)
		if err == nil && !out.Routed {
			return errors.New("publish a message: not routed")
		}
		return err
	}
	p.keys = func(s *Site, m *machine) (keys []string, err error) {
		var messages []struct{ Payload string }
		err = p.api.callWithin(s.ctx, commandTimeout, s.Cluster, m.index, "POST", rabbitQueue+"/get",
			object{"count": 1000, "ackmode": "ack_requeue_true", "encoding": "auto"}, &messages)
		for _, message := range messages {
			keys = append(keys, strings.TrimSpace(message.Payload))
		}
		return keys, err
	}
	return p
}

func configureRabbit(s *Site, _ *machine) map[string]string {
	config := "cluster_formation.peer_discovery_backend = classic_config\nlog.console.use_colors = off\ndisk_free_limit.absolute = 1MB\n"
	hosts := "{lookup, [file]}.\n{host, {127,0,0,1}, [\"localhost\"]}.\n"
	for i, ip := range s.founderAddresses("%s") {
		config += fmt.Sprintf("cluster_formation.classic_config.nodes.%d = rabbit@m%[1]d\n", i+1)
		hosts += fmt.Sprintf("{host, {%s}, [\"m%d\"]}.\n", strings.ReplaceAll(ip, ".", ","), i+1)
	}
	return map[string]string{
		"/etc/rabbitmq/rabbitmq.conf":   config,
		"/etc/rabbitmq/inetrc":          hosts,
		"/etc/rabbitmq/enabled_plugins": "[rabbitmq_management].\n",
		// Under systemd, the script becomes the server, so that signals reach it.
		"/etc/default/rabbitmq-server": strings.Join(rabbitEnvironment, "\n") + "\nHOME=/var/lib/rabbitmq\nRUNNING_UNDER_SYSTEMD=true\n",
		"/etc/profile.product":         "export " + strings.Join(rabbitEnvironment, " ") + "\n",
	}
}

// formRabbit declares a quorum queue once all nodes run, and waits until it has a replica on each.
func formRabbit(s *Site) error {
	var nodes []object
	for _, m := range s.machines {
		if err := s.call(m, "GET", "/api/nodes", nil, &nodes); err != nil {
			return err
		}
		if len(nodes) < len(s.machines) {
			return fmt.Errorf("%s has joined %d of %d nodes", m.name, len(nodes), len(s.machines))
		}
	}
	// Reading the messages requeues them, which must not count toward a delivery limit.
	declared := object{"durable": true, "arguments": object{"x-queue-type": "quorum", "x-delivery-limit": -1}}
	var queue struct{ Members []string }
	err := errors.Join(s.call(s.machines[0], "PUT", rabbitQueue, declared, nil), s.call(s.machines[0], "GET", rabbitQueue, nil, &queue))
	if err == nil && len(queue.Members) < len(s.machines) {
		return fmt.Errorf("the queue has %d of %d replicas", len(queue.Members), len(s.machines))
	}
	return err
}
