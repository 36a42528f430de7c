package locks

import "testing"

func TestBroken(t *testing.T) {
	// The second request is refused, so the third waits until go test times out.
	t.Run("lock-not-released", func(*testing.T) {
		first, second, voter := New(0), New(1), New(2)
		first.Campaign(voter)
		second.Campaign(voter)
		second.Campaign(voter)
	})
}
