package cluster

import "fmt"

// Check validates the configuration, so that a caller can distinguish a usage error from a failed run. Run performs the same
// checks.
func (c Config) Check() error {
	o, err := c.options()
	if err != nil {
		return err
	}
	for i := range o.Faults {
		if err := o.Faults[i].check(o); err != nil {
			return fmt.Errorf("fault %s: %w", o.Faults[i], err)
		}
	}
	return nil
}
