package fetch

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/magiconair/properties"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// ReadProperties reads the settings of a Kafka client from its properties file,
// the one that kafka-console-consumer takes with --consumer.config.
func ReadProperties(path string) (map[string]string, error) {
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("read the client properties: %w", err)
	}

	loader := properties.Loader{Encoding: properties.UTF8, DisableExpansion: true}
	p, err := loader.LoadBytes(b)
	if err != nil {
		// The library's message quotes the text, which holds passwords.
		return nil, fmt.Errorf("read the client properties: %s is not a properties file", path)
	}
	return p.Map(), nil
}

// kafkaConfig holds a client's parsed properties.
type kafkaConfig struct {
	brokers []string
	options []kgo.Opt
	secret  secrets
}

var jaasOption = regexp.MustCompile(`(\w+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|'([^']*)'|([^\s;"']+))`)

func readKafkaConfig(p map[string]string) (kafkaConfig, error) {
	var c kafkaConfig
	for broker := range strings.SplitSeq(p["bootstrap.servers"], ",") {
		broker = strings.TrimSpace(broker)
		if broker != "" {
			c.brokers = append(c.brokers, broker)
		}
	}

	for name, value := range p {
		if strings.Contains(name, "password") || strings.Contains(name, "keystore.key") || name == "sasl.jaas.config" {
			c.secret.add(value)
		}
	}

	protocol := strings.ToUpper(p["security.protocol"])
	switch protocol {
	case "", "PLAINTEXT", "SASL_PLAINTEXT":
	case "SSL", "SASL_SSL":
		config, err := kafkaTLS(p)
		if err != nil {
			return c, err
		}
		dialer := &tls.Dialer{NetDialer: &net.Dialer{Timeout: 10 * time.Second}, Config: config}
		c.options = append(c.options, kgo.Dialer(dialer.DialContext))
	default:
		return c, fmt.Errorf("client properties: unknown security.protocol=%s", protocol)
	}

	if strings.HasPrefix(protocol, "SASL_") {
		mechanism, err := c.sasl(p)
		if err != nil {
			return c, err
		}
		c.options = append(c.options, kgo.SASL(mechanism))
	}
	return c, nil
}

func (c *kafkaConfig) sasl(p map[string]string) (sasl.Mechanism, error) {
	login := map[string]string{}
	for _, m := range jaasOption.FindAllStringSubmatch(p["sasl.jaas.config"], -1) {
		login[m[1]] = strings.NewReplacer(`\"`, `"`, `\\`, `\`).Replace(m[2]) + m[3] + m[4]
	}

	user, password := login["username"], login["password"]
	c.secret.add(password)
	if user == "" {
		return nil, errors.New(`client properties: sasl.jaas.config has no username="..."`)
	}

	switch mechanism := p["sasl.mechanism"]; mechanism {
	case "PLAIN":
		return plain.Auth{User: user, Pass: password}.AsMechanism(), nil
	case "SCRAM-SHA-256":
		return scram.Auth{User: user, Pass: password}.AsSha256Mechanism(), nil
	case "SCRAM-SHA-512":
		return scram.Auth{User: user, Pass: password}.AsSha512Mechanism(), nil
	default:
		return nil,
			fmt.Errorf("client properties: sasl.mechanism=%s is not supported (hint: use PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512)", mechanism)
	}
}

// kafkaTLS reads the certificates, which must be in PEM.
func kafkaTLS(p map[string]string) (*tls.Config, error) {
	config := &tls.Config{}
	trusted, err := pemOf(p, "ssl.truststore", "ssl.truststore.certificates")
	if err != nil {
		return nil, err
	}

	if trusted != nil {
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(trusted) {
			return nil, errors.New("client properties: the truststore contains no PEM certificate")
		}
	}

	chain, err := pemOf(p, "ssl.keystore", "ssl.keystore.certificate.chain")
	if err != nil {
		return nil, err
	}

	if chain != nil {
		key := chain // a file holds both
		if k := p["ssl.keystore.key"]; k != "" {
			key = []byte(k)
		}
		pair, err := tls.X509KeyPair(chain, key)
		if err != nil {
			return nil, errors.New("client properties: the keystore contains no PEM certificate with its key, or the key is encrypted")
		}
		config.Certificates = []tls.Certificate{pair}
	}

	if check, set := p["ssl.endpoint.identification.algorithm"]; set && check == "" {
		// Only the host name check is skipped; the chain is still verified.
		config.InsecureSkipVerify = true
		config.VerifyConnection = func(state tls.ConnectionState) error {
			options := x509.VerifyOptions{Roots: config.RootCAs, Intermediates: x509.NewCertPool()}
			for _, cert := range state.PeerCertificates[1:] {
				options.Intermediates.AddCert(cert)
			}
			_, err := state.PeerCertificates[0].Verify(options)
			return err
		}
	}
	return config, nil
}

func pemOf(p map[string]string, store, inline string) ([]byte, error) {
	if text := p[inline]; text != "" {
		return []byte(text), nil
	}

	path := p[store+".location"]
	if path == "" {
		return nil, nil
	}

	if kind := strings.ToUpper(p[store+".type"]); kind != "PEM" {
		return nil,
			fmt.Errorf("client properties: %s.type must be PEM (hint: keytool -importkeystore -srckeystore %s -destkeystore "+
				"store.p12 -deststoretype PKCS12, then openssl pkcs12 -in store.p12 -out store.pem)", store, path)
	}

	b, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("client properties: %w", err)
	}
	return b, nil
}
