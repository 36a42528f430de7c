package digest

// MinBudget is for the tests outside the package.
const MinBudget = minBudget
