"""One case of real size through the real service, from upload to five proved bundles."""
