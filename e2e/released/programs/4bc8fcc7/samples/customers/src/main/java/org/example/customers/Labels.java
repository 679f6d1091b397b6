package org.example.customers;

import org.springframework.data.jpa.repository.JpaRepository;

interface Labels extends JpaRepository<Label, Long> {}
