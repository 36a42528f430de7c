package trait

// Table holds the traits by name.
var Table = traits
