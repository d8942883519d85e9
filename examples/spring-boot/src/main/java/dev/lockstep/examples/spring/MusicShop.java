package dev.lockstep.examples.spring;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.resilience.annotation.EnableResilientMethods;

/** An ordinary Spring Boot application. Only its data source settings are specific to Lockstep. */
@SpringBootApplication
@EnableResilientMethods
public class MusicShop {
  public static void main(String[] args) {
    SpringApplication.run(MusicShop.class, args);
  }
}
