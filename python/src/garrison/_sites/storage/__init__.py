"""A site's home, in the formats that Java sites use too."""
