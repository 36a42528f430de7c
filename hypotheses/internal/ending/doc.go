// Package ending judges how logs without messages end. A group is healthy only with a
// leader and no trouble after it.
package ending
